Transform: AWS::Serverless-2016-10-31
Parameters:
  Seconds: {Type: Number, Default: 20}
Resources:
  Orders:
    Type: AWS::SQS::Queue
  ChargeCard:
    Type: AWS::Serverless::Function
    Properties:
      Timeout: !Ref Seconds
      Events:
        Order: {Type: SQS, Properties: {Queue: !GetAtt Orders.Arn}}
